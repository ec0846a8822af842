/** A class file can't be used. The message tells the instructor why. */
export class ClassFileError extends Error {}
