"""The timing trace of an operation, and the rate of a transfer."""
