/** What a terminal goes on with in another world, after an undo or a redo. Input logs store these types. */

/** One program of a pipeline, as it was started. Variables, aliases and patterns have been expanded. */
export interface WatcherStage {
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string;
  /** Where its errors go, if not to the terminal. */
  readonly errors?: 'output' | 'null';
}

export interface Resumption {
  /** The shell's working directory. */
  readonly cwd: string;
  /** The foreground job, if it shows what happens while it happens. It runs again as a `ReadOnlyJob`. */
  readonly watcher?: readonly WatcherStage[];
}
