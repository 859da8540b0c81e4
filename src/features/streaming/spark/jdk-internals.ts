// JVM options that give Spark access to JDK internals, without warnings in the output of a submitted application.

/** The first Java that warns of sun.misc.Unsafe and of native libraries. */
export const JAVA_THAT_WARNS = 24;
export const NO_WARNINGS_OPTIONS = ['--sun-misc-unsafe-memory-access=allow', '--enable-native-access=ALL-UNNAMED'];

/** Packages of java.base, each with the first Java that lacks it. A JVM warns if it is told to open a package that it lacks. */
const REMOVED_IN: Readonly<Record<string, number>> = { 'sun.security.action': 24 };

export const addOpensOptions = (packages: readonly string[], major: number): readonly string[] =>
  packages.filter((name) => major < (REMOVED_IN[name] ?? Infinity)).map((name) => `--add-opens=java.base/${name}=ALL-UNNAMED`);
