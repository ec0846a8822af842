type Choice = Partial<Pick<HTMLInputElement, 'accept' | 'multiple' | 'webkitdirectory'>>;

/** Opens the browser's file picker, in response to a click or key. The promise never settles if the user cancels. */
export function chooseFiles(choice: Choice): Promise<File[]> {
  return new Promise((resolve) => {
    const input = Object.assign(document.createElement('input'), { type: 'file' }, choice);
    input.onchange = () => resolve([...(input.files ?? [])]);
    input.click();
  });
}

export function chooseFile(accept: string, take: (file: File) => void): void {
  void chooseFiles({ accept }).then(([file]) => file && take(file));
}
