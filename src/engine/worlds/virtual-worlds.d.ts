declare module 'virtual:start-worlds' {
  /** The address of a prebuilt start world, or of a lab's card. */
  export function prebuilt(name: string): string | undefined;
}
