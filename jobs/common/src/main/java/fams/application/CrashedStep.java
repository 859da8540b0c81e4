package fams.application;

import java.util.regex.Pattern;

/**
 * Finds a step of a script that has crashed, however much the later steps print. Only the script learns the exit status, so this goes by
 * what a runtime or a shell prints for a process that it ends, and not by the exceptions that a program has handled and logged.
 */
final class CrashedStep {
  private static final String TRACEBACK = "Traceback (most recent call last):";
  /** The traceback of an exception that a function has caught begins in that function. */
  private static final Pattern OUTERMOST_FRAME = Pattern.compile(", in (<module>|_run_module_as_main)$");
  /** Of Java, Go, Rust, Python before it runs the script, and a shell. */
  private static final Pattern LAST_WORDS = Pattern.compile("Exception in thread \"main\" |panic: |thread 'main' (\\(\\d+\\) )?panicked "
      + "|(Syntax|Indentation)Error: |\\S+: can't open file |\\S+: No module named |(Killed|Segmentation fault)( \\(core dumped\\))?$"
      + "|\\S+: (line )?\\d+: (\\S+: ((command )?not found|Permission denied|No such file or directory)$| *\\d+ (Killed|Segmentation fault))");

  private boolean isAtFirstFrame;
  private boolean isUncaught;

  /** @param text a line without its indentation @return whether it says why a step has crashed */
  boolean isCause(String text, boolean isIndented) {
    if (isAtFirstFrame) isUncaught = OUTERMOST_FRAME.matcher(text).find();
    isAtFirstFrame = text.equals(TRACEBACK);
    if (isIndented || isAtFirstFrame) return false;
    boolean endsTraceback = isUncaught;
    isUncaught = false;
    return endsTraceback || LAST_WORDS.matcher(text).lookingAt();
  }
}
