import { type ChangeEvent, useRef } from 'react';
import { openFiles } from './session';

function open({ target }: ChangeEvent<HTMLInputElement>): void {
  const files = [...(target.files ?? [])].map((file) => ({ path: file.name, file }));
  // The same file may be chosen again.
  target.value = '';
  if (files.length > 0) void openFiles(files);
}

export function ChooseButton({ label, isPrimary = false }: { label: string; isPrimary?: boolean }) {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <button type="button" className={isPrimary ? 'button primary' : 'button'} onClick={() => input.current?.click()}>
        {label}
      </button>
      <input ref={input} type="file" multiple hidden onChange={open} />
    </>
  );
}
