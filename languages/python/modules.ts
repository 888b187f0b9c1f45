/**
 * The modules of the standard library that work in a program. All others can be imported too, but
 * a call of one of their functions raises an error. So does a call that would reach the host, sleep
 * or start a thread.
 */
export const WORKING_MODULES: readonly string[] = `
  abc array ast base64 binascii bisect cmath collections concurrent.futures contextlib copy csv
  dataclasses datetime decimal difflib enum fnmatch fractions functools gettext graphlib hashlib heapq
  hmac inspect io itertools json logging math numbers operator os pathlib pickle pprint queue random
  re reprlib secrets statistics string struct sys textwrap threading time traceback types typing
  typing_extensions unicodedata uuid warnings weakref zlib
`.trim().split(/\s+/);
