import '../shared/downloads/page-setup';
import { launchEngine } from '../shared/state/engine';

launchEngine();
