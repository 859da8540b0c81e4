"""run-pip.py SETTINGS ARGS...: runs pip with ARGS on the operator's machine. SETTINGS is a JSON object.

markers: the values of environment markers. pip takes them from the running interpreter, even with --platform and --python-version.
saveAs:  pip stops once it has downloaded and verified a source archive, and saves it there. Otherwise it would download build
         tools and run the archive's setup.py, only to learn the metadata.
emptyWheel: the path of a wheel to create, which satisfies a dependency on a package that fams-ops provides.
"""
import json
import os
import runpy
import shutil
import sys
import zipfile

settings = json.loads(sys.argv.pop(1))

try:
    from pip._vendor.packaging import markers
except ImportError:
    sys.exit("ERROR: No module named pip")

if "markers" in settings:
    markers.default_environment = lambda: dict(settings["markers"])
    if not markers.Marker('platform_release == "%s"' % settings["markers"]["platform_release"]).evaluate():
        sys.exit("ERROR: This version of pip cannot evaluate environment markers for another machine")

if "saveAs" in settings:
    from pip._internal.commands import download  # noqa: F401 (pip's modules have import cycles, so load them in pip's order)
    from pip._internal.operations import prepare

    def save(filename, *_args, **_kwargs):
        shutil.copyfile(filename, settings["saveAs"])
        os._exit(0)  # pip would report SystemExit as a crash. The caller removes its temporary files.

    prepare.unpack_file = save

if "emptyWheel" in settings:
    name, version = os.path.basename(settings["emptyWheel"]).split("-")[:2]
    info = "%s-%s.dist-info/" % (name, version)
    with zipfile.ZipFile(settings["emptyWheel"], "w") as wheel:
        wheel.writestr(info + "METADATA", "Metadata-Version: 2.1\nName: %s\nVersion: %s\n" % (name, version))
        wheel.writestr(info + "WHEEL", "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n")
        wheel.writestr(info + "RECORD", "")

runpy.run_module("pip", run_name="__main__", alter_sys=True)
