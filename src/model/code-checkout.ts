/** The git checkout that has the code of an application. */
export interface CodeCheckout {
  readonly top: string;
  /** Null for a detached HEAD. */
  readonly branch: string | null;
  readonly isShallow: boolean;
  /** The last one that has changed the code; HEAD if git does not track all of it. */
  readonly commit: string;
  readonly hasEdits: boolean;
  /** Where the commit of the deployed code is: in the history of HEAD, after HEAD, or else on a remote branch or only in this clone. */
  readonly deployed: 'contained' | 'ahead' | 'pushed' | 'local' | 'missing';
}
