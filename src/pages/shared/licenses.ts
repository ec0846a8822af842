/** Opens the license notices in a new tab. The page in one file carries them in an element. */
export function openLicenses(): void {
  const embedded = document.getElementById('notices')?.textContent;
  const url = embedded
    ? URL.createObjectURL(new Blob([JSON.parse(embedded)], { type: 'text/plain;charset=utf-8' }))
    : './THIRD-PARTY-NOTICES.txt';
  window.open(url, '_blank');
}
