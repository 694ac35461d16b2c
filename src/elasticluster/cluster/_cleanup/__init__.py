"""Find what destroying a cluster would lose, at the end of a run or a ``with`` block."""
