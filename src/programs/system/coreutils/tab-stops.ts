/** The next tab stop behind a column: every so many, or the ones that are listed, then every column. */
export function stopsOf(text: string): ((column: number) => number) | null {
  const stops = text.split(/[ ,]+/).map(Number);
  if (stops.some((stop) => !Number.isInteger(stop) || stop <= 0)) return null;
  const [every = 8] = stops;
  if (stops.length === 1) return (column) => column + every - (column % every);
  return (column) => stops.find((stop) => stop > column) ?? column + 1;
}
