"""The module gettext without any translations, which would be files."""


def gettext(message: str) -> str:
    return message


def ngettext(msgid1: str, msgid2: str, n: int) -> str:
    return msgid1 if n == 1 else msgid2
