test_singleton_cannot_be_called:
- Singletons must be accessed through `Instance()`.
