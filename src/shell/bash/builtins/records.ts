/** Splits a record for variables: the last one takes the rest. `marks`: characters that a backslash protects. */
export function splitRecord(text: string, marks: readonly boolean[], ifs: string, count: number): string[] {
  const isSpace = (i: number) => !marks[i] && ifs.includes(text[i] as string) && /[ \t\n]/.test(text[i] as string);
  const isMark = (i: number) => !marks[i] && ifs.includes(text[i] as string) && !/[ \t\n]/.test(text[i] as string);
  const fields: string[] = [];
  let i = 0;
  while (i < text.length && isSpace(i)) i++;
  while (i < text.length && fields.length < count - 1) {
    let field = '';
    while (i < text.length && !isSpace(i) && !isMark(i)) field += text[i++];
    fields.push(field);
    while (i < text.length && isSpace(i)) i++;
    if (i < text.length && isMark(i)) {
      i++;
      while (i < text.length && isSpace(i)) i++;
    }
  }
  if (i < text.length || fields.length < count) {
    let end = text.length;
    while (end > i && isSpace(end - 1)) end--;
    let rest = text.slice(i, end);
    // A single delimiter at the very end doesn't belong to the last field.
    if (end > i && isMark(end - 1)) {
      let marksInside = 0;
      for (let k = i; k < end - 1; k++) if (isMark(k) || isSpace(k)) marksInside++;
      if (marksInside === 0) rest = text.slice(i, end - 1);
    }
    fields.push(rest);
  }
  return fields;
}
