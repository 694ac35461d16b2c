#!/bin/tcsh -f
# expect: sample gamma
foreach sample (`cat samples.txt`)
    echo "sample $sample" | tee $sample.txt
end
exit 4
