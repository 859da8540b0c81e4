"""Runs a Python or PySpark program as __main__, on Python 3.8 or later. Written by fams-ops; edits are overwritten.

Usage: driver.py SCRIPT ARGS... or driver.py -m CODE_DIR MODULE ARGS...
Leaves the program's exception in the file that FAMS_OPS_TRACEBACK names: a summary line, then the traceback.
"""

import builtins
import contextlib
import os
import re
import runpy
import signal
import site
import sys
import threading
import time
import traceback
from collections.abc import Callable
from importlib.machinery import SourceFileLoader
from types import FrameType, ModuleType

TRACEBACK_FILE = os.environ.get("FAMS_OPS_TRACEBACK", os.devnull)
TERMINATED = threading.Event()
THREAD_FAILED = threading.Event()
CLEANUP_SECONDS = 10
PARENT_POLL_SECONDS = 0.2
START_TICKS = 6000
LASTING_TICKS = 3000
EXCEPTION_LINE = re.compile(r"^(?:Caused by: |: )?((?:\w+\.)*\w*(?:Error|Exception)\b.*)$", re.MULTILINE)
JVM_FRAME = re.compile(r"^\s+(?:at |\.\.\. \d+ more).*\n?", re.MULTILINE)


def exit_with_parent(parent: int) -> None:
    """A script that does not wait in the JVM would outlive a killed one, and work beside its successor."""
    while os.getppid() == parent:
        time.sleep(PARENT_POLL_SECONDS)
    os._exit(1)


def report(text: str) -> None:
    with contextlib.suppress(OSError), open(TRACEBACK_FILE, "w", encoding="utf-8", errors="replace") as file:
        file.write(text)


def record(error: BaseException) -> None:
    frames = error.__traceback__
    while frames is not None and any(frames.tb_frame.f_globals is own for own in (globals(), vars(runpy))):
        frames = frames.tb_next
    text = JVM_FRAME.sub("", "".join(traceback.format_exception(type(error), error, frames)))
    # The exception of a task or a foreachBatch function is quoted in that of the query, after its own traceback.
    causes = EXCEPTION_LINE.findall(text)
    summary = causes[-1] if causes else f"{type(error).__name__}: {error}"
    report(f"{' '.join(summary.split())}\n{text}")


def interrupt_on_sigterm() -> None:
    """Python's default for SIGTERM skips `finally`, so a consumer would neither commit nor leave its group. Programs expect Ctrl-C."""

    def interrupt(_number: int, frame: "FrameType | None") -> None:
        # The program may exit with 0 now, although it has not finished.
        report("it received SIGTERM\n")
        TERMINATED.set()
        if not callable(signal.getsignal(signal.SIGINT)):
            signal.default_int_handler(signal.SIGINT, frame)
        # Only a real signal reaches the handlers of an event loop.
        signal.raise_signal(signal.SIGINT)

    def restore_default() -> None:
        if signal.getsignal(signal.SIGTERM) is interrupt:
            signal.signal(signal.SIGTERM, signal.SIG_DFL)

    # A background process inherits an ignored SIGINT.
    signal.signal(signal.SIGINT, signal.default_int_handler)
    signal.signal(signal.SIGTERM, interrupt)
    os.register_at_fork(after_in_child=restore_default)


def start_ticks_of(process: str) -> int:
    with open(f"/proc/{process}/stat", "rb") as file:
        return int(file.read().rpartition(b")")[2].split()[19])


def report_lost_thread(lost: threading.Thread, error_type: type) -> None:
    """Runs in the thread that ends; see LostThread.java."""
    marker = os.path.join(os.path.dirname(TRACEBACK_FILE), "fams-ops-lost-thread")

    def count_like() -> int:
        return [re.sub(r"\d+", "", thread.name) for thread in threading.enumerate()].count(re.sub(r"\d+", "", lost.name))

    def await_replacement(complete: int) -> None:
        lost.join()
        while count_like() < complete:
            time.sleep(1)
        with contextlib.suppress(OSError):
            os.remove(marker)

    began, now = start_ticks_of("thread-self"), 100 * time.clock_gettime(time.CLOCK_BOOTTIME)
    if TRACEBACK_FILE != os.devnull and began - start_ticks_of("self") < START_TICKS and now - began >= LASTING_TICKS:
        with open(marker, "w", encoding="utf-8") as file:
            file.write(error_type.__name__)
        threading.Thread(target=await_replacement, args=[count_like()], name="fams-ops-lost-thread", daemon=True).start()


def watch_threads(pid: int) -> None:
    """A program may replace threading.excepthook, so this wraps the function with which each thread calls that hook."""
    make_invoker = threading._make_invoke_excepthook

    def make_reporting_invoker() -> "Callable[[threading.Thread], None]":
        invoke = make_invoker()

        def report_and_invoke(thread: threading.Thread) -> None:
            error_type = sys.exc_info()[0]
            if os.getpid() == pid and not issubclass(error_type, SystemExit):
                with contextlib.suppress(OSError, RuntimeError):
                    report_lost_thread(thread, error_type)
            invoke(thread)

        return report_and_invoke

    threading._make_invoke_excepthook = make_reporting_invoker


def crash_with_threads() -> None:
    """Python only prints the exception of a thread, so a program that has lost its consumer would run on, or exit with 0."""
    pid = os.getpid()

    def crash(failure: "threading.ExceptHookArgs") -> None:
        print_failure(failure)
        if failure.thread is None or failure.thread.daemon or issubclass(failure.exc_type, SystemExit):
            return
        if os.getpid() != pid or TERMINATED.is_set() or THREAD_FAILED.is_set():
            return
        THREAD_FAILED.set()
        record(failure.exc_value)
        # Other threads may keep the process alive.
        deadline = threading.Timer(CLEANUP_SECONDS, os._exit, [1])
        deadline.daemon = True
        # Early releases of Python 3.12 start no thread after the main thread has ended.
        with contextlib.suppress(RuntimeError):
            deadline.start()
        signal.pthread_kill(threading.main_thread().ident, signal.SIGINT)

    print_failure = threading.excepthook
    threading.excepthook = crash
    if hasattr(threading, "_make_invoke_excepthook"):
        watch_threads(pid)


def names_in(directory: str) -> "list[str]":
    return sorted(os.listdir(directory)) if os.path.isdir(directory) else []


def has_src_layout(code: str, module: str) -> bool:
    """If src is itself a package, its modules must not hide libraries of the same name. PythonPath.java decides this for executors."""
    top = module.split(".")[0]
    names = names_in(os.path.join(code, "src"))
    return bool(names) and top != "src" and (top in names or f"{top}.py" in names or not any(name.endswith(".py") for name in names))


def python_jars(code: str) -> "list[str]":
    """As with spark-submit, a jar can bring its Python API."""
    import zipfile

    found = []
    for directory in (os.path.join(code, "fams-ops-jars"), os.path.join(os.path.dirname(code), "packages")):
        for name in names_in(directory):
            with contextlib.suppress(OSError, zipfile.BadZipFile), zipfile.ZipFile(os.path.join(directory, name)) as jar:
                if any(entry.endswith(".py") for entry in jar.namelist()):
                    found.append(os.path.join(directory, name))
    return found


def extend_path(first: "list[str]", last: "list[str]") -> None:
    inherited = [entry for entry in os.environ.get("PYTHONPATH", "").split(os.pathsep) if entry and entry not in first]
    os.environ["PYTHONPATH"] = os.pathsep.join(first + inherited + last)
    own = os.path.dirname(os.path.realpath(__file__))
    sys.path[:] = first + [entry for entry in sys.path if entry != own and entry not in first] + last
    # Python reads no .pth files on PYTHONPATH. Beside the code, that extension is more likely a PyTorch model.
    for entry in inherited:
        if any(name.endswith(".dist-info") for name in names_in(entry)):
            site.addsitedir(entry)


def run(script: str, module: "str | None") -> None:
    """runpy's public functions restore __main__ and sys.argv on return, when threads and exit handlers may still need them."""
    program = ModuleType("__main__")
    vars(program).update(__builtins__=builtins)
    sys.modules.update(fams_ops_driver=sys.modules["__main__"], __main__=program)
    if module is not None:
        runpy._run_module_as_main(module)
    elif script.endswith((".pyz", ".zip", ".pex")):
        sys.path.insert(0, script)
        runpy._run_module_as_main("__main__", alter_argv=False)
    else:
        loader = SourceFileLoader("__main__", script)
        vars(program).update(__file__=script, __cached__=None, __loader__=loader)
        exec(compile(loader.get_data(script), script, "exec"), vars(program))


def main() -> None:
    uses_spark = "PYSPARK_GATEWAY_PORT" in os.environ
    if uses_spark:
        threading.Thread(target=exit_with_parent, args=(os.getppid(),), daemon=True).start()
    else:
        interrupt_on_sigterm()
        crash_with_threads()
    del sys.argv[0]
    code, module = (sys.argv.pop(1), sys.argv.pop(1)) if sys.argv[0] == "-m" else (os.path.dirname(sys.argv[0]), None)
    sources = [os.path.join(code, "src")] if module is not None and has_src_layout(code, module) else []
    extend_path([code, *sources], python_jars(code) if uses_spark else [])
    pid = os.getpid()
    try:
        run(sys.argv[0], module)
    except BaseException as error:
        if THREAD_FAILED.is_set() and os.getpid() == pid:
            sys.exit(1)
        if isinstance(error, KeyboardInterrupt) and TERMINATED.is_set():
            sys.exit(128 + signal.SIGTERM)
        if os.getpid() == pid and (not isinstance(error, SystemExit) or error.code not in (0, None)):
            record(error)
        raise


main()
