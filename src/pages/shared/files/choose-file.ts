/** Opens the browser's file picker. It must be called in response to a click or key. */
export function chooseFile(accept: string, take: (file: File) => void): void {
  const input = document.createElement('input');
  input.type = 'file';
  input.accept = accept;
  input.onchange = () => input.files?.[0] && take(input.files[0]);
  input.click();
}
