"""Format amounts of money."""

from __future__ import annotations


def format_amount(amount: float | None, currency: str = "") -> str:
    """Format an amount of money, with enough digits that a small amount does not appear as zero.

    >>> format_amount(0.0104, "USD"), format_amount(12), format_amount(None)
    ('0.0104 USD', '12.00', 'unknown')
    """
    if amount is None:
        return "unknown"
    text = (
        f"{max(amount, 0.0001):.4f}".removesuffix("0").removesuffix("0")
        if 0 < amount < 1
        else f"{amount:.2f}"
    )
    return f"{text} {currency}".rstrip()
