import { describePlatform } from './platforms/suite.js';

describePlatform('mixed-java');
