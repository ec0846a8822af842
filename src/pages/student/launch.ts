import '../shared/downloads/page-setup';
import { engine, launchEngine } from '../shared/state/engine';
import { returnToLastPage } from './arrival';
import { fetchBuiltText } from './lab/built-text';

returnToLastPage();
launchEngine();
const address = new URLSearchParams(location.hash.slice(1));
const lab = address.get('lab');
if (lab) void fetchBuiltText(lab);
const code = address.get('drill');
// The drill's page asks again, and reports a failure.
if (code)
  Promise.all([import('./drills/early-ticket'), engine().ask('drill.ticket', { code })])
    .then(([{ showLinkedTicket }, ticket]) => showLinkedTicket(address, ticket))
    .catch(() => {});
