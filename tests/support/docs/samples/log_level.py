import logging

import elasticluster

logger = elasticluster.log
logger.setLevel(logging.INFO)
