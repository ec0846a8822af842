// The first import of every page: failed downloads of code and styles are retried, and a banner says so.
import { installChunkLoader } from '../../../engine/downloads/chunk-loader';
import { showDownloadBanner } from './banner';
import { retryStylesheets } from './stylesheets';

installChunkLoader();
retryStylesheets();
showDownloadBanner();
