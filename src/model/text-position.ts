export interface TextPosition {
  readonly line: number;
  readonly column: number;
}
