"""The one exception that ends a command: its text is the line the user reads."""


class Failure(Exception):
    """An error that the user can act on. It is printed as one line, perhaps with the end of a log below it."""
