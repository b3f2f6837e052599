# Regions and zones for: statemesh regions apply -f examples/regions.yaml
# The status "live" opens a zone on the chain. It is listed as live only while it also reports.
# A zone without the field "range" gets a free address range.
- {region: europe, zone: eu-central-1, status: live}
- {region: europe, zone: eu-north-1, status: planned}
- {region: singapore, zone: sg-1, status: live}
- {region: us-east, zone: us-east-1, status: planned}
- {region: us-west, zone: us-west-1, status: planned}
- {region: hong-kong, zone: hk-1, status: planned}
- {region: india, zone: in-1, status: planned}
