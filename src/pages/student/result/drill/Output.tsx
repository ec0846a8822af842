/** Lines from a terminal or a log, after the command that printed them. */
export function Output({ command, lines }: { command?: string; lines: readonly string[] }) {
  return (
    <pre className="debrief-output">
      {command !== undefined && <b>{command}</b>}
      {lines.map((line) => (
        <samp key={line}>{line}</samp>
      ))}
    </pre>
  );
}
