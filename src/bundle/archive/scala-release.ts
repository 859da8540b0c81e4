// Detects classes compiled with a Scala newer than 2.10, which refer to names that Spark 1.3.1's Scala library lacks.
import type { ClassFile } from '../../util/class-file.js';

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
export function findNewerScalaSymbol({ classes, calls }: ClassFile): string | null {
  const call = calls.find(({ owner, method }) => POST_2_10_METHODS.some((one) => one.owner.test(owner) && one.method.test(method)));
  if (call !== undefined) return `${call.owner}.${call.method}`.replaceAll('/', '.');
  return classes.find((name) => POST_2_10_CLASSES.test(name))?.replaceAll('/', '.') ?? null;
}
