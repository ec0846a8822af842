/** The short name of a process: base name of its program, at most 15 characters. */
export function commandName(command: string): string {
  const words = command.split(' ');
  const interpreted =
    /\/(python3?|bash|sh)$/.test(words[0] ?? '') && !words.includes('-c') && !words.includes('-m')
      ? words.slice(1).find((word) => !word.startsWith('-'))
      : undefined;
  const program = (interpreted ?? words[0] ?? '').replace(/:$/, '');
  return program.slice(program.lastIndexOf('/') + 1).slice(0, 15);
}
