"""The autoscaler, which a program, a run and the managed service all use."""
