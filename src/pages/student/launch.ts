import '../shared/downloads/page-setup';
import { launchEngine } from '../shared/state/engine';
import { returnToLastPage } from './arrival';

returnToLastPage();
launchEngine();
