/** Copies text; falls back to a hidden field where the clipboard API is missing (pages without https). */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    const field = document.createElement('textarea');
    field.value = text;
    field.setAttribute('aria-hidden', 'true');
    field.style.cssText = 'position:fixed;opacity:0;pointer-events:none';
    const focused = document.activeElement;
    // Everything outside a modal dialog is inert, and can't be selected.
    const dialog = focused?.closest('dialog') ?? document.querySelector('dialog:modal');
    (dialog ?? document.body).append(field);
    field.focus({ preventScroll: true });
    field.select();
    const copied = document.activeElement === field && document.execCommand('copy');
    field.remove();
    if (focused instanceof HTMLElement) focused.focus();
    return copied;
  }
}

/** Returns null if the browser does not allow reading the clipboard. */
export async function clipboardText(): Promise<string | null> {
  try {
    return await navigator.clipboard.readText();
  } catch {
    return null;
  }
}
