"""Install, upgrade, inspect and remove a managed autoscaler, on the frontend or on this computer."""
