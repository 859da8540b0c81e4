// Validates the jar of a user's Spark application locally, before anything is uploaded.
import { open, type FileHandle } from 'node:fs/promises';
import { basename } from 'node:path';
import { AppError, errorReasonOf } from '../../../../errors/app-error.js';
import { parseJavaClassFile, type ClassFile } from '../../../../util/class-file.js';
import { hashFile } from '../../../../bundle/file-hash.js';
import { InvalidZipError, ZipReader } from '../../../../bundle/archive/zip-reader.js';
import { LIBRARY_PACKAGES, similarClassIn } from '../../../../bundle/archive/jar-classes.js';

export interface ApplicationJar {
  readonly path: string;
  readonly name: string;
  readonly sha256: string;
  readonly bytes: number;
  readonly mainClass: string;
  /** Highest class file version among the classes reachable from the main class: 52 is Java 8. */
  readonly classVersion: number;
  /** Whether the jar's classes create a Spark Streaming receiver, which permanently occupies one core. */
  readonly usesReceiver: boolean;
  /** Whether the jar's classes call a stateful streaming API, which needs a checkpoint. */
  readonly isStateful: boolean;
}

/** A binary class name, as the class loader accepts it. */
const CLASS_NAME = /^[\p{L}_$][\p{L}\p{N}_$]*(\.[\p{L}_$][\p{L}\p{N}_$]*)*$/u;
/** Methods of StreamingContext and of the Kafka, Flume, Twitter etc. helpers that create a receiver. Direct streams use other names. */
const RECEIVER_METHODS = /^(create(Polling)?Stream|receiverStream|actorStream|socket(Text)?Stream|rawSocketStream)$/;
/** Structured Streaming queries and stateful DStream operations. */
const STATEFUL_METHODS: readonly { readonly owner: RegExp; readonly method: RegExp }[] = [
  { owner: /^org\/apache\/spark\/sql\/streaming\/DataStreamWriter$/, method: /^start$/ },
  { owner: /^org\/apache\/spark\/streaming\//, method: /^(checkpoint|updateStateByKey|mapWithState)$/ },
];
const SPARK_STREAMING = 'org/apache/spark/streaming/';
const MAX_CLASSES = 5000;

/** `scala` is Spark's Scala version: `2.10`. @throws AppError USAGE if the file is not a jar or its main class is missing or cannot run */
export async function inspectApplicationJar(path: string, mainClass: string, scala: string, signal: AbortSignal): Promise<ApplicationJar> {
  const classRemedy = 'Use the fully qualified name: --class com.example.Main.';
  if (!CLASS_NAME.test(mainClass)) throw invalidJarError(`${JSON.stringify(mainClass)} is not a valid class name.`, path, classRemedy);
  const file = await openJar(path);
  try {
    const zip = await ZipReader.open(file);
    const analysis = await analyzeClasses(zip, mainClass, scala, path);
    const { sha256, bytes } = await hashFile(path, { todo: ['Check that the jar exists and is readable.'], signal });
    return { path, name: basename(path), sha256, bytes, mainClass, ...analysis };
  } catch (error) {
    if (error instanceof InvalidZipError)
      throw invalidJarError(`${path} is not a valid jar: it ${error.message}.`, path, 'Specify the jar of your Spark application.');
    throw error;
  } finally {
    await file.close();
  }
}

async function openJar(path: string): Promise<FileHandle> {
  try {
    const file = await open(path, 'r');
    if ((await file.stat()).isFile()) return file;
    await file.close();
    throw new Error('not a regular file');
  } catch (error) {
    throw invalidJarError(`Could not read the jar: ${errorReasonOf(error)}.`, path, 'Specify the jar of your Spark application.');
  }
}

type ClassAnalysis = Pick<ApplicationJar, 'classVersion' | 'usesReceiver' | 'isStateful'>;

async function analyzeClasses(zip: ZipReader, mainClass: string, scala: string, path: string): Promise<ClassAnalysis> {
  const classes = await reachableClasses(zip, mainClass.replaceAll('.', '/'));
  const [main] = classes;
  if (main === undefined) throw classNotFoundError(zip, mainClass, path);
  if (!main.mayHaveMain && main.superclass === 'java/lang/Object')
    throw invalidJarError(`Class ${mainClass} has no main(String[]) method.`, path, "Specify the application's main class.");
  const newerSymbol = scala === '2.10' ? classes.map(findNewerScalaSymbol).find((name) => name !== null) : undefined;
  if (newerSymbol !== undefined)
    throw invalidJarError(
      `The application was built with a newer Scala than Spark 1.3.1's Scala 2.10: it uses ${newerSymbol}.`,
      path,
      'Build it with Scala 2.10.7 and the _2.10 artifacts of its libraries.',
    );
  const calls = classes.flatMap((one) => one.calls);
  return {
    classVersion: Math.max(...classes.map(({ version }) => version)),
    usesReceiver: calls.some(({ owner, method }) => owner.startsWith(SPARK_STREAMING) && RECEIVER_METHODS.test(method)),
    isStateful: calls.some(({ owner, method }) => STATEFUL_METHODS.some((one) => one.owner.test(owner) && one.method.test(method))),
  };
}

/** Returns the class `first`, then the jar's classes that it references transitively. Empty if `first` is not in the jar. */
async function reachableClasses(zip: ZipReader, first: string): Promise<readonly ClassFile[]> {
  const classes: ClassFile[] = [];
  const visited = new Set([first]);
  for (const name of visited) {
    const bytes = await zip.read(`${name}.class`);
    const parsed = bytes === undefined ? null : parseJavaClassFile(bytes);
    if (parsed === null) {
      if (bytes !== undefined) throw new InvalidZipError(`contains an invalid class file, ${name}.class`);
      continue;
    }
    classes.push(parsed);
    for (const other of parsed.classes) if (!LIBRARY_PACKAGES.test(other) && visited.size < MAX_CLASSES) visited.add(other);
  }
  return classes;
}

function classNotFoundError(zip: ZipReader, mainClass: string, path: string): AppError {
  const guess = similarClassIn(zip, mainClass);
  const todo = guess === undefined ? 'Run "jar tf" to list its classes.' : `Did you mean --class ${guess}?`;
  return invalidJarError(`Class ${mainClass} was not found in the jar.`, path, todo);
}

const invalidJarError = (problem: string, file: string, todo: string): AppError =>
  new AppError('USAGE', problem, { where: { file }, todo: [todo] });

// Detects classes compiled with a Scala newer than 2.10, which refer to names that Spark 1.3.1's Scala library lacks.

/** Library classes of Scala 2.11, 2.12, 2.13 and 3 that almost every application refers to. Scala 2.10 has none of them. */
const POST_2_10_CLASSES =
  /^scala\/(runtime\/(Lambda|Lazy[A-Z]|ModuleSerializationProxy|ScalaRunTime3|StructuralCallSite|SymbolLiteral|java8\/)|collection\/(ArrayOps|BuildFrom|Factory|IterableFactory|IterableOnce|IterableOps|MapOps|SeqOps|StringOps)|collection\/immutable\/(ArraySeq|LazyList)|deriving\/|jdk\/)/;
const POST_2_10_METHODS: readonly { readonly owner: RegExp; readonly method: RegExp }[] = [
  { owner: /^scala\/Predef\$$/, method: /^(\$conforms|ArrayCharSequence|ArrowAssoc|Ensuring|SeqCharSequence|StringAdd|StringFormat)$/ },
  { owner: /^scala\/runtime\/(Volatile)?[A-Z][a-z]+Ref$/, method: /^(create|zero)$/ },
  // Scala 2.10 puts a trait's static methods in a separate class, such as scala.App$class.
  { owner: /^scala\/(?!.*\$class$)/, method: /^(\$init\$|main\$)$/ },
];

/** Returns a referenced class or method that exists only after Scala 2.10, or null. */
function findNewerScalaSymbol({ classes, calls }: ClassFile): string | null {
  const call = calls.find(({ owner, method }) => POST_2_10_METHODS.some((one) => one.owner.test(owner) && one.method.test(method)));
  if (call !== undefined) return `${call.owner}.${call.method}`.replaceAll('/', '.');
  return classes.find((name) => POST_2_10_CLASSES.test(name))?.replaceAll('/', '.') ?? null;
}
