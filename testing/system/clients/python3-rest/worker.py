# SPDX-License-Identifier: Apache-2.0
"""Works on a queue with REST leases, and prints each value that it has accepted: worker.py URL GROUP TOPIC"""
import json
import sys
import urllib.request

url, group, topic = sys.argv[1:]
opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def post(route, body):
    headers = {"Content-Type": "application/json"}
    request = urllib.request.Request(f"{url}/v1/queues/{group}/{route}", json.dumps(body).encode(), headers)
    with opener.open(request) as response:
        return json.load(response)


while True:
    jobs = post("lease", {"topics": [topic], "max": 200})["records"]
    if jobs:
        ranges = [[job["offset"], job["offset"]] for job in jobs]
        post("acks", {"lease": jobs[0]["lease"], "topic": topic, "partition": jobs[0]["partition"], "accept": ranges})
        print("\n".join(job["value"] for job in jobs), flush=True)
