import '../shared/downloads/page-setup';
import { launchEngine } from '../shared/state/engine';
import { returnToLastPage } from './arrival';
import { fetchBuiltText } from './lab/built-text';

returnToLastPage();
launchEngine();
const lab = new URLSearchParams(location.hash.slice(1)).get('lab');
if (lab) void fetchBuiltText(lab);
