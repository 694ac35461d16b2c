"""The steps that change a locked cluster, and what happens around each of them."""
