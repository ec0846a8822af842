/** A selector as students read it. Of its alternatives only the first is named, since their list is no text for them. */
export const selectorName = (selector: string): string =>
  selector
    .replace(/^([^\s|]+)\|\S+/, '$1')
    .replace(/ for~\S+/, '')
    .replace(/(?<= [^\s=~]+)~/g, '=');
