image: shop:1
recreate: false
nightly: true
