SETTING=found
