"""Runs the script of a PySpark application as __main__. Written by fams-ops; edits are overwritten.

Ends with the JVM, and leaves the script's exception in the file that FAMS_OPS_TRACEBACK names: a summary line, then the traceback.
"""

import os
import re
import runpy
import sys
import threading
import time
import traceback

PARENT_POLL_SECONDS = 0.2
EXCEPTION_LINE = re.compile(r"^(?:Caused by: |: )?((?:\w+\.)*\w*(?:Error|Exception)\b.*)$", re.MULTILINE)
JVM_FRAME = re.compile(r"^\s+(?:at |\.\.\. \d+ more).*\n?", re.MULTILINE)


def exit_with_parent(parent: int) -> None:
    """A script that does not wait in the JVM would outlive a killed one, and work beside its successor."""
    while os.getppid() == parent:
        time.sleep(PARENT_POLL_SECONDS)
    os._exit(1)


def record(error: BaseException, script: str) -> None:
    frames = error.__traceback__
    while frames is not None and frames.tb_frame.f_code.co_filename != script:
        frames = frames.tb_next
    text = JVM_FRAME.sub("", "".join(traceback.format_exception(type(error), error, frames)))
    # The exception of a task or a foreachBatch function is quoted in that of the query, after its own traceback.
    causes = EXCEPTION_LINE.findall(text)
    summary = causes[-1] if causes else f"{type(error).__name__}: {error}"
    with open(os.environ["FAMS_OPS_TRACEBACK"], "w", encoding="utf-8", errors="replace") as file:
        file.write(f"{' '.join(summary.split())}\n{text}")


def main() -> None:
    threading.Thread(target=exit_with_parent, args=(os.getppid(),), daemon=True).start()
    sys.argv = sys.argv[1:]
    script = sys.argv[0]
    sys.path[0] = os.path.dirname(script)
    try:
        runpy.run_path(script, run_name="__main__")
    except BaseException as error:
        if not isinstance(error, SystemExit) or error.code not in (0, None):
            record(error, script)
        raise


main()
