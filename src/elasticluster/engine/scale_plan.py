"""The documented import path of the autoscaler's plan."""

from elasticluster.engine.scaling.planner import Growth, ScalePlan

__all__ = ["Growth", "ScalePlan"]
