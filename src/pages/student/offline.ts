/** Has the service worker keep the page. Until it is through it hears of typing, and makes way for it. */
export async function keepPage(): Promise<void> {
  const registration = await navigator.serviceWorker.register('./service-worker.js');
  addEventListener('keyup', ({ key }) => key !== 'Enter' && registration.installing?.postMessage('typing'), {
    capture: true,
  });
}
