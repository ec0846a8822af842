declare module 'virtual:start-worlds' {
  /** The URL of a prebuilt file: a named start world, `lab/<id>`, `preview/<id>`, or the `common` parts of all. */
  export function prebuilt(name: string): string | undefined;
  /** The name of each lab's start world, by the lab's id. */
  export const labWorlds: ReadonlyMap<string, string>;
}
